name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 20 # the oldest supported version
          cache: npm
      - name: Install Chromium
        run: npx --yes "playwright@$(jq -r .devDependencies.playwright package.json)" install --with-deps chromium
      - name: Install dependencies and run the tests
        run: .ci/run
      - uses: actions/upload-artifact@v5
        if: always() # A flaky test leaves a trace without failing the job.
        with:
          name: test-results
          path: |
            test-results
            !test-results/*/pages
          if-no-files-found: ignore
          retention-days: 7

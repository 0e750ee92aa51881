// How often tests of endurance repeat an action: a quarter in `npm test`, and all with `TABSWARM_SOAK=1`.

export const repetitions = (all: number): number => (process.env.TABSWARM_SOAK === undefined ? Math.ceil(all / 4) : all)

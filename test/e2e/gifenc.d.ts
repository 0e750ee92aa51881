// Declares the parts of gifenc that the README’s animation needs, because the package has no types.

declare module 'gifenc' {
  type Palette = (readonly number[])[]
  interface FrameOptions {
    readonly palette?: Palette
    readonly delay?: number
    readonly transparent?: boolean
    readonly transparentIndex?: number
    readonly dispose?: number
  }
  const gifenc: {
    readonly GIFEncoder: () => {
      writeFrame(pixels: Uint8Array, width: number, height: number, options: FrameOptions): void
      finish(): void
      bytes(): Uint8Array
    }
    readonly quantize: (pixels: Uint8Array, colors: number) => Palette
    readonly applyPalette: (pixels: Uint8Array, palette: Palette) => Uint8Array
  }
  export default gifenc
}

// Tests that try a sample of their combinations try them all with LOOM_MATRIX=all. (testing.md#samples)

export const isWholeMatrix: boolean = process.env['LOOM_MATRIX'] === 'all';

/** Returns `EDDY_SEQUENCES` seeds from `EDDY_SEED`. Without these variables, it returns `quickSeeds`. */
export function listSeeds(quickSeeds: readonly number[]): readonly number[] {
  const { EDDY_SEED, EDDY_SEQUENCES } = process.env;
  if (EDDY_SEED === undefined && EDDY_SEQUENCES === undefined) return quickSeeds;
  const first = Number(EDDY_SEED ?? 1);
  return Array.from({ length: Number(EDDY_SEQUENCES ?? 1) }, (_, index) => first + index);
}

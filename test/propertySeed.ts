/**
 * Property tests try the same cases in every run, so that nobody's change fails by chance. `EDDY_SEED=N`
 * tries others.
 */
import fc from 'fast-check';

fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(process.env.EDDY_SEED ?? 1) });

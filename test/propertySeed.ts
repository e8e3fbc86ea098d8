/** Fixes the seed of property tests, so that they never fail by chance. `EDDY_SEED=N` selects other cases. */
import * as fc from 'fast-check';

fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(process.env.EDDY_SEED ?? 1) });

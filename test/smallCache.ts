/** The segment cache with which a cluster on disk reads most batches from its files. */

export const smallCacheBytes = 4_096;

/** The variables that give an Eddy process this cache. */
export const smallCacheEnvironment = { EDDY_SEGMENT_CACHE_BYTES: String(smallCacheBytes) };

/** Makes the clusters on disk overwrite each released buffer, so that a later use of it fails a test. */
process.env.EDDY_OVERWRITE_BUFFERS = '1';

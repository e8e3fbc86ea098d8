/** The reasons for which an Eddy broker reports that it has removed the oldest messages of a partition. */
export type RemovalCause = 'retention.ms' | 'retention.bytes' | 'deleteRecords' | 'reset';

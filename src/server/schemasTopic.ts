/** The topic in which the schema registry stores its schemas. */
export const schemasTopic = '_schemas';

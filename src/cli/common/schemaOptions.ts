/** The options that select schemas for `read` and `publish`. They override `.eddy/schemas.json`. */

export const schemaOptions = {
  'key-schema': { type: 'string' },
  'key-message': { type: 'string' },
  'value-schema': { type: 'string' },
  'value-message': { type: 'string' },
} as const;

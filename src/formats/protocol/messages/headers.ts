/** The request and response headers. The API and its version determine the header version. */
import { int16, int32, message, string, struct } from '../schema.ts';

/** v2 is flexible. v0 was removed along with the last API that used it. */
export const requestHeader = message({
  name: 'RequestHeader',
  versions: [1, 2],
  flexible: 2,
  struct: struct({
    requestApiKey: int16(),
    requestApiVersion: int16(),
    correlationId: int32(),
    // The length is always an int16, so that any broker can read the header of any ApiVersions request.
    clientId: string({ nullable: true, flexible: false }),
  }),
});

/** v1 is flexible. */
export const responseHeader = message({
  name: 'ResponseHeader',
  versions: [0, 1],
  flexible: 1,
  struct: struct({ correlationId: int32() }),
});

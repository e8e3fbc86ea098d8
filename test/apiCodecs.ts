/** Encodes and decodes the body of an API's request or response, without its header. */
import type { Reader } from '../src/formats/protocol/bytes.ts';
import {
  type AnyStruct,
  type Api,
  type Decoded,
  decodeMessage,
  type Encodable,
  encodeMessage,
} from '../src/formats/protocol/schema.ts';

export function decodeRequest<Req extends AnyStruct>(
  api: Api<Req, AnyStruct>,
  version: number,
  input: Reader | Buffer,
): Decoded<Req> {
  return decodeMessage(api.request, version, input);
}

export function encodeRequest<Req extends AnyStruct>(
  api: Api<Req, AnyStruct>,
  version: number,
  value: Encodable<Req>,
): readonly Buffer[] {
  return encodeMessage(api.request, version, value);
}

export function decodeResponse<Res extends AnyStruct>(
  api: Api<AnyStruct, Res>,
  version: number,
  input: Reader | Buffer,
): Decoded<Res> {
  return decodeMessage(api.response, version, input);
}

export function encodeResponse<Res extends AnyStruct>(
  api: Api<AnyStruct, Res>,
  version: number,
  value: Encodable<Res>,
): readonly Buffer[] {
  return encodeMessage(api.response, version, value);
}

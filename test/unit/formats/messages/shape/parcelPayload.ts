/** The declared type of a listener that requires a key. */
import type { TopicPayloads } from '../../../../../src/formats/messages/shape/declaredPayload.ts';

export const noPayloads: TopicPayloads = { payloads: [], useCount: 0, unreadCount: 0 };

export const parcelPayloads: TopicPayloads = {
  useCount: 1,
  unreadCount: 0,
  payloads: [
    {
      role: 'reads',
      site: { path: 'src/ParcelListener.java', line: 8 },
      typeName: 'Parcel',
      declaration: { path: 'src/Parcel.java', line: 2 },
      value: {
        type: 'object',
        title: 'Parcel',
        properties: { price: { type: 'integer' }, size: { type: 'string', enum: ['SMALL', 'LARGE'] } },
        additionalProperties: false,
      },
      gaps: [{ field: 'address', typeName: 'Address', reason: 'external' }],
      key: { isRequired: true, schema: { type: 'string' } },
      headers: [],
      typeId: undefined,
    },
  ],
};

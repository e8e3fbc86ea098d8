/** Tests topic names in a team's schema mappings. */
import { itFinds } from './markedNames.ts';

describe('topic names in .eddy/schemas.json', () => {
  itFinds([
    [
      'without patterns and files',
      '.eddy/schemas.json',
      '{"topics": [{"topic": "«letters»", "value": "letter.avsc"},\n{"topic": "parcels-*"}]}',
    ],
    [
      'with comments and trailing commas',
      '.eddy/schemas.json',
      '{"topics": [\n// {"topic": "old"},\n{"topic": "«letters»", /* "topic": "new" */},],}',
    ],
    [
      'not in the assignments next to it',
      '.eddy/services.json',
      '{"groups": {"kafka-orders-topic": "depot"}}',
    ],
    ['not in another file of that name', 'schemas.json', '{"topics": [{"topic": "letters"}]}'],
  ]);
});

/** Tests topic names in a project's cluster file. */
import { itFinds } from './markedNames.ts';

describe('topic names in .eddy/cluster.json', () => {
  itFinds([
    [
      'the keys of topics, without configs, subjects and comments',
      '.eddy/cluster.json',
      '{"topics": {\n// "old": {},\n"«orders»": {"configs": {"cleanup.policy": "compact"}}, "«My Topic»": {},},\n"schemas": {"orders-value": "order.avsc"}}',
    ],
    [
      'the topics of ACLs, without prefixes and groups',
      'shop/.eddy/cluster.json',
      '{"acls": [{"topic": "«orders»"}, {"topic": "orders.*"}, {"topic": "*"}, {"group": "billing"}]}',
    ],
  ]);
});

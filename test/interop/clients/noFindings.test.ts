/** The clients of this folder work correctly, so the diagnosis must not report any of them. */
import assert from 'node:assert/strict';
import { listLoggedFindings } from '../../conformance/cluster.ts';

// A hook outside any suite runs after the tests of all files.
after('no client has caused a finding', () => assert.deepEqual(listLoggedFindings(), []));

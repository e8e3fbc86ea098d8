/**
 * Counts the requests and bytes of untouched views on an Apache Kafka with 150 topics. A single minute can
 * contain one more round or sample than the average, so it may exceed the target of 150 requests by a fifth.
 * `test/bench/sharedCluster.ts` checks the averages and the times.
 */
import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import { eventually } from '../../conformance/support.ts';
import { openBrowser } from '../../e2e/browser.ts';
import { CompanyKafka } from './companyKafka.ts';
import { countTraffic, describeTrafficByApi, type Exchange, type TrafficCount } from './countingProxy.ts';
import { hasData, listStuckGroups, type ObservedView, openObservedView } from './observedView.ts';
import { listTeams, stuckGroup } from './teams.ts';

const variants = [
  { title: 'the dashboard in an empty folder', view: 'dashboard', hasWorkspace: false, user: 'wide' },
  {
    title: 'the dashboard with permissions on one prefix',
    view: 'dashboard',
    hasWorkspace: true,
    user: 'narrow',
  },
  { title: 'the tree in a workspace', view: 'tree', hasWorkspace: true, user: 'wide' },
] as const;
const minuteMs = 60_000;
const timeoutMs = 3 * minuteMs;

describe('the traffic on a shared Apache Kafka', function () {
  this.timeout(2 * timeoutMs);
  let company: CompanyKafka | undefined;
  let browser: Browser | undefined;
  const views = new Map<string, ObservedView>();

  before('start Kafka and open the views', async () => {
    company = await CompanyKafka.start(listTeams(3));
    browser = await openBrowser();
    const { loginServers } = company.kafka;
    for (const variant of variants) {
      const view = await openObservedView({ ...variant, loginServers }, browser);
      views.set(variant.title, view);
      await eventually(
        `data in ${variant.title}`,
        async () => hasData(await view.readLines()) || undefined,
        timeoutMs,
      );
    }
  });

  after('close the views and stop Kafka', async () => {
    await Promise.all([...views.values()].map((view) => view.close()));
    await browser?.close();
    await company?.stop();
  });

  for (const { title } of variants) {
    describe(title, () => {
      const getView = (): ObservedView => views.get(title) ?? assert.fail('The view is not open.');

      it('starts with at most 300 requests and 3 MB', async () => {
        assertAtMost(await recordMinute(getView(), 0), { requests: 300, bytes: 3e6 });
      });

      it('continues with at most 180 requests and 1.5 MB in the second minute', async () => {
        assertAtMost(await recordMinute(getView(), 1), { requests: 180, bytes: 1.5e6 });
      });

      it('shows the stuck group', async () => {
        await eventually(
          stuckGroup,
          async () => listStuckGroups(await getView().readLines()).find((group) => group === stuckGroup),
          timeoutMs,
        );
      });
    });
  }
});

/** Waits for a request after that minute, so a view that has stopped polling fails. */
async function recordMinute({ proxy }: ObservedView, minute: number): Promise<readonly Exchange[]> {
  const first = proxy.exchanges[0] ?? assert.fail('The view has sent no request.');
  const untilMs = first.atMs + (minute + 1) * minuteMs;
  await eventually('a later request', () => proxy.listExchanges(untilMs)[0], timeoutMs);
  return proxy.listExchanges(untilMs - minuteMs, untilMs);
}

function assertAtMost(exchanges: readonly Exchange[], limit: TrafficCount): void {
  const { requests, bytes } = countTraffic(exchanges);
  const message = `${requests} requests and ${bytes} bytes: ${describeTrafficByApi(exchanges)}`;
  assert.ok(requests <= limit.requests && bytes <= limit.bytes, message);
}

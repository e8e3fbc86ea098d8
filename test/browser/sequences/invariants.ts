/** The five invariants of the dashboard. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { reach } from '../reach.ts';
import { compact, type DashboardPage, type ShownForm } from './dashboardPage.ts';
import { type Message, type Model, topics } from './model.ts';
import type { SequenceCluster } from './sequenceCluster.ts';

export interface System {
  readonly dashboard: DashboardPage;
  /** The selected cluster. */
  cluster: SequenceCluster;
  otherCluster: SequenceCluster;
  readonly testMessagesPath: string;
}

/** The page follows the cluster with a delay, so it must reach the expected state. A write fails immediately. */
export async function checkInvariants(model: Model, system: System): Promise<void> {
  await checkLoaded(system);
  if (model.view === 'Messages') await reach('rows that match the filter', () => checkList(model, system));
  else await reach('a form with the typed input', () => checkForm(model, system));
  await reach('the kept test messages', async () => checkTestMessages(model, system));
  for (const topic of topics) {
    const unexpected = subtract(await system.cluster.read(topic), model.topics[topic].messages);
    assert.deepEqual({ writtenWithoutPress: unexpected }, { writtenWithoutPress: [] });
    const misdirected = subtract(await system.otherCluster.read(topic), model.otherMessages[topic]);
    assert.deepEqual({ writtenToOtherCluster: misdirected }, { writtenToOtherCluster: [] });
  }
}

export async function checkLoaded({ dashboard }: System): Promise<void> {
  await reach('a view that has finished loading', async () =>
    assert.equal(await dashboard.isLoading(), false),
  );
}

/** Checks that the cluster received what the form showed, and returns the new messages. */
export async function checkPublished(
  model: Model,
  { cluster }: System,
  form: ShownForm,
): Promise<readonly Message[]> {
  const received = subtract(await cluster.read(model.topic), model.current.messages);
  const { variedNames } = form;
  const expected = new Array(form.count).fill(maskVaried(form, variedNames));
  assert.deepEqual(
    { received: received.map((message) => maskVaried(message, variedNames)) },
    { received: expected },
  );
  for (const message of received)
    assert.deepEqual({ published: message }, { published: { ...message, ...model.current.form.typed } });
  return received;
}

async function checkList(model: Model, { dashboard }: System): Promise<void> {
  const { search, messages } = model.current;
  const { filter, isExpression, rows, detail } = await dashboard.readList();
  const expectedFilter = search.isField ? `value.customer.id == "${search.term}"` : search.term;
  const format = (list: readonly Message[]): string[] =>
    list.map(({ key, value }) => `${key} ${compact(value)}`).sort();
  assert.deepEqual(
    { topic: await dashboard.readTopic(), filter, isExpression, rows: format(rows) },
    { topic: model.topic, filter: expectedFilter, isExpression: search.isField, rows: format(model.matches) },
  );
  if (detail === '') return;
  const exists = messages.some(({ value }) => compact(value) === compact(detail));
  assert.ok(exists, `The details show a message that is not in the topic: ${detail}`);
}

async function checkForm(model: Model, { dashboard }: System): Promise<void> {
  const shown = { ...(await dashboard.readForm()), topic: await dashboard.readTopic() };
  // The form resets the count when it loads a test message.
  const { valueAtCount } = model.current;
  const hasLoadedKept = model.keptValues.includes(shown.value) && shown.value !== valueAtCount;
  if (hasLoadedKept && shown.count === 1) model.current.count = undefined;
  const { form, count = shown.count } = model.current;
  assert.deepEqual(shown, { ...shown, ...form.copied, ...form.typed, count, topic: model.topic });
}

function checkTestMessages({ keptValues }: Model, { testMessagesPath }: System): void {
  const text = existsSync(testMessagesPath) ? readFileSync(testMessagesPath, 'utf8') : '';
  const blocks = text.split(/^PRODUCER/m).slice(1);
  const lost = keptValues.filter((value) => !compact(text).includes(compact(value)));
  assert.deepEqual({ lost, count: blocks.length }, { lost: [], count: keptValues.length });
}

/** Removes the fields that the form declares as varied. All other bytes must be equal. */
function maskVaried({ key, value }: Message, variedNames: readonly string[]): Message {
  let masked = value;
  for (const path of variedNames)
    masked = masked.replace(new RegExp(`"${path.split('.').at(-1)}": ?"[^"]*"`), '');
  return { key: variedNames.includes('key') ? '' : key, value: masked };
}

/** Removes each known message once, so that a duplicate remains. */
function subtract(messages: readonly Message[], known: readonly Message[]): readonly Message[] {
  const rest = [...messages];
  for (const message of known) {
    const index = rest.findIndex((other) => isDeepStrictEqual(other, message));
    assert.notEqual(index, -1, `The cluster has lost the message ${message.key}`);
    rest.splice(index, 1);
  }
  return rest;
}

/** The user's steps as fast-check commands. Each step acts on the dashboard and updates the model. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { reach } from '../reach.ts';
import { compact } from './dashboardPage.ts';
import { checkInvariants, checkLoaded, checkPublished, type System } from './invariants.ts';
import { customers, type Message, type Model, uneditedForm, type ViewName } from './model.ts';

interface Step {
  readonly name: string;
  /** The view that the user opens first. */
  readonly view?: ViewName;
  isPossible?(model: Readonly<Model>): boolean;
  run(model: Model, system: System): Promise<unknown>;
}

/** The list renders only the rows that fit in the window. */
const maxMessages = 20;
const maxSteps = 40;

const search = (term: string): Step => ({
  name: `search "${term}"`,
  view: 'Messages',
  async run(model, { dashboard }) {
    await dashboard.search(term);
    model.current.search = { isField: false, term };
  },
});

const searchField = (term: string): Step => ({
  name: `search customer.id=${term}`,
  view: 'Messages',
  async run(model, { dashboard }) {
    await dashboard.searchField('customer.id', term);
    model.current.search = { isField: true, term };
  },
});

const select = (index: number): Step => ({
  name: `select message ${index}`,
  view: 'Messages',
  run: (model, system) => selectMessage(model, system, index),
});

const editAndResend = (index: number): Step => ({
  name: `edit message ${index}`,
  view: 'Messages',
  async run(model, system) {
    const copied = await selectMessage(model, system, index);
    await system.dashboard.editAndResend();
    model.view = 'Publish';
    model.replaceForm({ ...uneditedForm, copied });
  },
});

const keepMessage = (index: number): Step => ({
  name: `keep message ${index}`,
  view: 'Messages',
  isPossible: ({ keptValues, matches }) => !keptValues.includes(matches[index]?.value ?? ''),
  async run(model, system) {
    const { value } = await selectMessage(model, system, index);
    await system.dashboard.keep();
    model.releaseKeptForm();
    model.keptValues.push(value);
  },
});

const keepForm: Step = {
  name: 'keep the form',
  view: 'Publish',
  isPossible: ({ current }) => current.form.hasNewText,
  async run(model, { dashboard }) {
    const { value } = await dashboard.readForm();
    await dashboard.keep();
    model.keptValues.push(value);
    model.current.form = { ...model.current.form, hasNewText: false, isKept: true };
  },
};

const type = (field: keyof Message): Step => ({
  name: `type a ${field}`,
  view: 'Publish',
  async run(model, { dashboard }) {
    model.releaseKeptForm();
    const { current } = model;
    const text = field === 'key' ? model.createText('user') : model.createMessage(customers[0]).value;
    await dashboard.type(field, text);
    // A copied key follows its field in the value.
    const copied = field === 'key' ? current.form.copied : {};
    current.form = { typed: { ...current.form.typed, [field]: text }, copied, hasNewText: true };
  },
});

const setCount = (count: number): Step => ({
  name: `set the count to ${count}`,
  view: 'Publish',
  async run(model, { dashboard }) {
    await dashboard.setCount(count);
    model.current.count = count;
    model.current.valueAtCount = (await dashboard.readForm()).value;
  },
});

const publish: Step = {
  name: 'publish',
  view: 'Publish',
  isPossible: ({ current }) => current.messages.length < maxMessages,
  async run(model, system) {
    const received = await checkPublished(model, system, await system.dashboard.publish());
    model.current.messages = [...model.current.messages, ...received];
  },
};

const reset: Step = {
  name: 'reset to the suggestion',
  view: 'Publish',
  isPossible: ({ current }) => current.form.hasNewText,
  async run(model, { dashboard }) {
    await dashboard.resetForm();
    model.replaceForm(uneditedForm);
  },
};

const restore: Step = {
  name: 'restore the replaced text',
  view: 'Publish',
  isPossible: ({ current }) => current.replaced !== undefined,
  async run({ current }, { dashboard }) {
    await dashboard.restoreReplacedText();
    current.form = current.replaced ?? uneditedForm;
    current.replaced = undefined;
    current.count = undefined;
  },
};

const switchTopic: Step = {
  name: 'switch the topic',
  async run(model, { dashboard }) {
    model.releaseKeptForm();
    model.topic = model.topic === 'orders' ? 'payments' : 'orders';
    model.current.count = undefined;
    await dashboard.selectTopic(model.topic);
  },
};

/** The form has no sign that Eddy has noticed such a change, so the user watches the list. */
const switchCluster: Step = {
  name: 'switch the cluster',
  view: 'Messages',
  async run(model, system) {
    model.switchCluster();
    [system.cluster, system.otherCluster] = [system.otherCluster, system.cluster];
    await system.dashboard.selectCluster(model.cluster);
  },
};

/** The user looks at the other views, and then an application creates the topic. */
const switchToMissingTopic: Step = {
  name: 'switch to a cluster without the topic',
  view: 'Messages',
  async run(model, system) {
    await system.otherCluster.deleteTopic(model.topic);
    await switchCluster.run(model, system);
    await system.dashboard.waitForMissingTopic(model.topic);
    for (const view of ['Groups', 'Flow', 'Cluster', 'Publish', 'Messages'] as const) {
      await system.dashboard.open(view);
      await checkLoaded(system);
    }
    await system.cluster.createTopic(model.topic, model.current.messages);
  },
};

const recreateTopic: Step = {
  name: 'recreate the topic',
  view: 'Messages',
  async run(model, { cluster }) {
    model.current.messages = model.createMessages();
    await cluster.recreateTopic(model.topic, model.current.messages);
  },
};

const reload: Step = { name: 'reload', run: (_model, { dashboard }) => dashboard.reload() };

/** Every search matches at least two messages. */
const messageIndex = fc.constantFrom(0, 1);

/** The steps of one line share its probability. */
const steps: readonly fc.Arbitrary<Step>[] = [
  fc.constantFrom('', ...customers).map(search),
  fc.constantFrom(...customers).map(searchField),
  fc.oneof(messageIndex.map(select), messageIndex.map(editAndResend)),
  fc.oneof(messageIndex.map(keepMessage), fc.constant(keepForm)),
  fc.constant(type('key')),
  fc.constant(type('value')),
  fc.constantFrom(2, 3).map(setCount),
  fc.constant(publish),
  fc.constant(reset),
  fc.constant(restore),
  fc.constant(switchTopic),
  fc.constantFrom(reload, recreateTopic, switchCluster, switchToMissingTopic),
];

export const sequences = fc.commands(
  steps.map((step) => step.map(toCommand)),
  { maxCommands: maxSteps, size: 'max' },
);

function toCommand(step: Step): fc.AsyncCommand<Model, System> {
  return {
    check: (model) => step.isPossible?.(model) ?? true,
    async run(model, system) {
      if (step.view !== undefined && step.view !== model.view) await enterView(model, system, step.view);
      await step.run(model, system);
      await checkInvariants(model, system);
    },
    toString: () => step.name,
  };
}

export async function enterView(model: Model, system: System, view: ViewName): Promise<void> {
  const { dashboard } = system;
  await dashboard.open(view);
  model.view = view;
  // A form with input does not follow the topic of the list.
  if ((await dashboard.readTopic()) !== model.topic) await dashboard.selectTopic(model.topic);
  if (view === 'Messages') await closeDetail(system);
  await checkInvariants(model, system);
}

/** Waits for the host's response, so that the next step cannot mistake the old details for its own. */
async function closeDetail({ dashboard }: System): Promise<void> {
  await dashboard.closeDetail();
  await reach('closed details', async () => {
    const { detail } = await dashboard.readList();
    assert.equal(detail, '');
  });
}

async function selectMessage(model: Model, { dashboard }: System, index: number): Promise<Message> {
  const message = model.matches[index] ?? assert.fail(`The list has no message ${index}`);
  await dashboard.selectRow(message);
  await reach('the details of the selected message', async () => {
    const { detail } = await dashboard.readList();
    assert.equal(compact(detail), compact(message.value));
  });
  return message;
}

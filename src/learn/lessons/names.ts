/** Lesson 10: a name that says whose a topic is and what it holds. */
import type { Localizer } from '../../base/localizer.ts';
import type { TopicNameRules } from '../../dashboard/publish/inspectDraft.ts';
import type { Act, Check, Facts, Lesson, Run, Step } from '../lesson.ts';

export function names(l10n: Localizer, rules: TopicNameRules): Lesson {
  return {
    id: 'names',
    title: l10n.t('Topic names'),
    minutes: 2,
    steps: [poorName(l10n, rules), goodName(l10n, rules), deletePoor(l10n)],
    why: {
      question: l10n.t('Why does a name end with a version?'),
      answer: l10n.t('Messages with a new format can then have a topic beside the old one.'),
      act: {
        label: l10n.t('Check Topic Names'),
        run: (tools) => tools.runCommand('eddy.naming.audit'),
      },
    },
  };
}

function poorName(l10n: Localizer, rules: TopicNameRules): Step {
  return {
    task: ({ start }) => l10n.t('Create a topic with the name {0}.', freeName(start)),
    act: ({ start }) => create(l10n, freeName(start)),
    check: ({ start, now }): Check => {
      const name = freeName(start);
      const existing = topicsIn(now).filter((topic) => topic !== name);
      const refusal = rules.validateCreation(name, existing);
      if (refusal === undefined && !topicsIn(now).includes(name)) {
        return { kind: 'waiting', missing: l10n.t('The topic does not exist yet.') };
      }
      const found = refusal ?? rules.check(name, existing)?.messages[0];
      return { kind: 'completed', text: found ?? l10n.t('Your naming convention accepts this name.') };
    },
  };
}

function goodName(l10n: Localizer, rules: TopicNameRules): Step {
  return {
    task: () => l10n.t('Create another topic with the suggested name.'),
    act: ({ before }) =>
      create(l10n, rules.check(poorTopic, topicsIn(before))?.suggestion ?? 'shop.payment.event.created.v1'),
    check: (run): Check => {
      const created = topicsIn(run.now).filter((name) => !topicsIn(run.before).includes(name));
      const good = created.find((name) => rules.check(name, []) === null);
      if (good !== undefined) {
        const text = l10n.t('The name {0} shows who owns the topic and what it contains.', good);
        return { kind: 'completed', text, created: good };
      }
      const [poor] = created;
      const missing =
        poor === undefined
          ? l10n.t('The topic does not exist yet.')
          : l10n.t('The name {0} does not follow the naming convention either.', poor);
      return { kind: 'waiting', missing };
    },
  };
}

function deletePoor(l10n: Localizer): Step {
  return {
    task: (run) => l10n.t('Delete the topic {0}.', createdPoorly(run) ?? poorTopic),
    act: (run) => ({
      label: l10n.t('Delete topic'),
      run: (tools) => tools.runCommand('eddy.topic.delete', { topic: createdPoorly(run) }),
    }),
    check: (run): Check => {
      const name = createdPoorly(run);
      return name === undefined || !topicsIn(run.now).includes(name)
        ? { kind: 'completed', text: l10n.t('Kafka cannot rename a topic, so start with a good name.') }
        : { kind: 'waiting', missing: l10n.t('The topic {0} still exists.', name) };
    },
  };
}

const poorTopic = 'payments';

/** The lesson's own topic; undefined when an enforced naming convention has refused it. */
function createdPoorly({ start, before }: Run): string | undefined {
  const name = freeName(start);
  return topicsIn(before).includes(name) ? name : undefined;
}

/** Somebody may have a topic of this name already, and that is not to be deleted. */
function freeName(facts: Facts): string {
  const taken = topicsIn(facts);
  for (let number = 2, name = poorTopic; ; number++) {
    if (!taken.includes(name)) return name;
    name = `${poorTopic}${number}`;
  }
}

function topicsIn({ reading }: Facts): readonly string[] {
  return reading.cluster.topics.map(({ name }) => name);
}

function create(l10n: Localizer, name: string): Act {
  return { label: l10n.t('Create topic'), run: (tools) => tools.runCommand('eddy.topic.create', name) };
}

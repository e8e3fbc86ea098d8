/** Lesson 10: a topic name should show who owns the topic and what it contains. */
import type { Localizer } from '../../../base/localizer.ts';
import type { NamingConvention } from '../../../formats/naming/convention.ts';
import type { TopicNameRules } from '../../dashboard/publish/inspectDraft.ts';
import { explainEnvironment, explainSegments } from '../explainName.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonSnapshot,
  type LessonStep,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';

export interface LessonNameRules extends TopicNameRules {
  getConvention(): NamingConvention;
}

export function namesLesson(l10n: Localizer, rules: LessonNameRules): Lesson {
  return {
    id: 'names',
    title: l10n.t('Topic names'),
    minutes: 2,
    view: lessonViews.cluster,
    steps: [poorName(l10n, rules), goodName(l10n, rules), deletePoorlyNamed(l10n, rules)],
    why: {
      question: l10n.t('Why does a name end with a version?'),
      answer: l10n.t('Messages in a new format can then go to a new topic while the old topic stays in use.'),
      action: {
        label: l10n.t('Check Topic Names'),
        run: (tools) => tools.runCommand('eddy.naming.audit'),
      },
    },
  };
}

function poorName(l10n: Localizer, rules: LessonNameRules): LessonStep {
  return {
    task: ({ start }) => l10n.t('Create a topic with the name {0}.', unusedPoorName(start)),
    action: ({ start }) => createTopicAction(l10n, unusedPoorName(start)),
    check: ({ start, now }): StepStatus => {
      const name = unusedPoorName(start);
      const existing = topicNames(now).filter((topic) => topic !== name);
      const rejection = rules.validateCreation(name, existing);
      if (rejection === undefined && !topicNames(now).includes(name)) {
        return { kind: 'waiting', missing: l10n.t('The topic does not exist yet.') };
      }
      const problem = rejection ?? rules.check(name, existing)?.messages[0];
      return { kind: 'completed', text: problem ?? l10n.t('Your naming convention accepts this name.') };
    },
  };
}

function goodName(l10n: Localizer, rules: LessonNameRules): LessonStep {
  return {
    task: () => l10n.t('Create another topic. Complete the suggested name, for example with "paid".'),
    action: ({ before }) =>
      createTopicAction(
        l10n,
        rules.check(poorTopic, topicNames(before))?.suggestion ?? 'shop.payment.event.created.v1',
      ),
    check: (history): StepStatus => {
      const created = listCreated(history.before, history.now);
      const good = created.find((name) => rules.check(name, []) === null);
      if (good !== undefined) {
        const text = l10n.t('The name shows who owns the topic and what it contains.');
        const parts = explainSegments(good, rules.getConvention(), l10n);
        return { kind: 'completed', text, parts };
      }
      const [poor] = created;
      const missing =
        poor === undefined
          ? l10n.t('No new topic has been created yet.')
          : l10n.t('The name {0} does not follow the naming convention.', poor);
      return { kind: 'waiting', missing };
    },
  };
}

function deletePoorlyNamed(l10n: Localizer, rules: LessonNameRules): LessonStep {
  return {
    task: ({ start, now }) => {
      const name = unusedPoorName(start);
      if (topicNames(now).includes(name) && !now.ownTopics.includes(name))
        return l10n.t('Keep the topic {0}, because this lesson has not created it.', name);
      return l10n.t('Delete the topic {0}.', name);
    },
    action: ({ start }) => ({
      label: l10n.t('Delete topic'),
      run: (tools) => tools.deleteOwnTopic(unusedPoorName(start)),
    }),
    check: (history): StepStatus => {
      const name = unusedPoorName(history.start);
      if (history.now.ownTopics.includes(name)) {
        return { kind: 'waiting', missing: l10n.t('The topic {0} still exists.', name) };
      }
      const good = listCreated(history.start, history.before).find(
        (topic) => rules.check(topic, []) === null,
      );
      const environment = good && explainEnvironment(good, rules.getConvention(), l10n);
      const text = l10n.t('Kafka cannot rename a topic, so start with a good name.');
      return { kind: 'completed', text: environment ? `${text} ${environment}` : text };
    },
  };
}

const poorTopic = 'payments';

/**
 * Picks a poor topic name that is not in use. The lesson later deletes the topic, so it must not use an
 * existing one.
 */
function unusedPoorName(snapshot: LessonSnapshot): string {
  const taken = topicNames(snapshot);
  for (let number = 2, name = poorTopic; ; number++) {
    if (!taken.includes(name)) return name;
    name = `${poorTopic}${number}`;
  }
}

function listCreated(earlier: LessonSnapshot, later: LessonSnapshot): readonly string[] {
  const existing = new Set(topicNames(earlier));
  return topicNames(later).filter((name) => !existing.has(name));
}

function topicNames({ reading }: LessonSnapshot): readonly string[] {
  return reading.cluster.topics.map(({ name }) => name);
}

function createTopicAction(l10n: Localizer, name: string): LessonAction {
  return { label: l10n.t('Create topic'), run: (tools) => tools.promptForTopic(name) };
}

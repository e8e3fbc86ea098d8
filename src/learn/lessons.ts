/** All lessons, in the order in which they build on each other. */
import type { Localizer } from '../base/localizer.ts';
import type { TopicNameRules } from '../dashboard/publish/inspectDraft.ts';
import type { Lesson } from './lesson.ts';
import { controller } from './lessons/controller.ts';
import { coordinator } from './lessons/coordinator.ts';
import { keys } from './lessons/keys.ts';
import { lag } from './lessons/lag.ts';
import { leaderLesson } from './lessons/leader.ts';
import { names } from './lessons/names.ts';
import { partitions } from './lessons/partitions.ts';
import { resuming } from './lessons/resuming.ts';
import { sharing } from './lessons/sharing.ts';
import { zookeeper } from './lessons/zookeeper.ts';

export function allLessons(l10n: Localizer, rules: TopicNameRules): readonly Lesson[] {
  return [
    partitions(l10n),
    keys(l10n),
    lag(l10n),
    sharing(l10n),
    resuming(l10n),
    leaderLesson(l10n),
    coordinator(l10n),
    controller(l10n),
    zookeeper(l10n),
    names(l10n, rules),
  ];
}

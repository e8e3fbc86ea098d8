/** All lessons, in order. Each builds on the previous ones. */
import type { Localizer } from '../../base/localizer.ts';
import type { Lesson } from './lesson.ts';
import { controllerLesson } from './lessons/controller.ts';
import { coordinatorLesson } from './lessons/coordinator.ts';
import { keysLesson } from './lessons/keys.ts';
import { lagLesson } from './lessons/lag.ts';
import { leaderLesson } from './lessons/leader.ts';
import { type LessonNameRules, namesLesson } from './lessons/names.ts';
import { partitionsLesson } from './lessons/partitions.ts';
import { resumingLesson } from './lessons/resuming.ts';
import { sharingLesson } from './lessons/sharing.ts';
import { zookeeperLesson } from './lessons/zookeeper.ts';

export function allLessons(l10n: Localizer, rules: LessonNameRules): readonly Lesson[] {
  return [
    partitionsLesson(l10n),
    keysLesson(l10n),
    lagLesson(l10n),
    sharingLesson(l10n),
    resumingLesson(l10n),
    leaderLesson(l10n),
    coordinatorLesson(l10n),
    controllerLesson(l10n),
    zookeeperLesson(l10n),
    namesLesson(l10n, rules),
  ];
}

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { mayDependOn } from '../../../../../src/analysis/workspace/modules/mayDependOn.ts';
import { TestFolder } from '../testFolder.ts';

const pom = (group: string, parent = ''): string =>
  `<project>${parent}<dependencies><dependency><groupId>${group}</groupId></dependency></dependencies></project>`;
const parent = (name: string): string => `<parent><artifactId>${name}</artifactId></parent>`;

describe('mayDependOn', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  const child = { 'billing/pom.xml': pom('org.slf4j', parent('company')) };
  for (const [title, files, expected] of [
    ['no parent and an unrelated dependency', { 'billing/pom.xml': pom('org.slf4j') }, false],
    ['a dependency of the same organization', { 'billing/pom.xml': pom('com.shop') }, true],
    [
      "Spring Boot's parent",
      { 'billing/pom.xml': pom('org.slf4j', parent('spring-boot-starter-parent')) },
      false,
    ],
    ['a parent outside the workspace', child, true],
    ['a parent that has an unrelated dependency', { ...child, 'pom.xml': pom('org.junit') }, false],
    ['a parent that has the dependency', { ...child, 'pom.xml': pom('com.shop') }, true],
  ] as const) {
    it(`returns ${expected} for a POM with ${title}`, () => {
      folder.write(files);
      assert.equal(
        mayDependOn(join(folder.root, 'billing'), join(folder.root, 'orders'), 'com.shop.orders'),
        expected,
      );
    });
  }
});

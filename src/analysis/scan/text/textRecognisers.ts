/** The recognisers for configuration, scripts, infrastructure code and documentation. */
import { containsAny } from '../patterns.ts';
import type { Recogniser } from '../recogniser.ts';
import { findInClusterFile } from './clusterFile.ts';
import {
  findInBlocks,
  findInEnvironment,
  findInJson,
  findInProperties,
  findInSections,
  findInXml,
  findInYaml,
} from './configuration.ts';
import { findInDocumentation } from './documentation.ts';
import { findInHttpRequests } from './httpRequests.ts';
import { findInKafkaFile } from './kafkaFileNames.ts';
import { findInNotebook } from './notebook.ts';
import { findInSchemaChoices } from './schemaChoices.ts';
import { findInDockerfile, findInMakefile, findInShell } from './shell.ts';
import { findInSql } from './sql.ts';
import { findInTerraform } from './terraform.ts';
import { findInTopicList } from './topicLists.ts';

const topicKeywords = /topic|kafka|destination|kcat|\brpk\b/i;
/**
 * A quick text test. It matches every configuration that contains a topic name, even if the name is in an
 * embedded script.
 */
const configKeywords = /topic|kafka|destination|kcat|\brpk\b|\bkaf\b/i;

/** Translation files, where `"topic": "Thema"` is a UI label. */
const translations =
  /(?:^|\/)(?:i18n|l10n|locales|translations)\/(?:[^/]*[._])?[a-z]{2}(?:[-_][A-Z]{2})?(?:\/[^/]+)?\.(?:json|ya?ml|properties)$/;

/** The file of node-config that maps each setting to the name of an environment variable. */
const variableMapping = /(?:^|\/)custom-environment-variables\.(?:jsonc?|ya?ml|toml|properties)$/;

/** Longer configuration files are assumed to be generated, and are skipped. */
const maxLength = 512 * 1024;

/** Matches files by extension, including templates and examples such as `application.yml.j2`. */
function withExtension(extensions: string): RegExp {
  return new RegExp(`\\.(?:${extensions})(?:\\.(?:dist|example|j2|jinja2?|sample|template|tm?pl))?$`, 'i');
}

const environmentFile = containsAny(
  {
    dotFile: /(?:^|\/)\.env(?:[._-][\w.-]+|rc)?$/,
    extension: /\.env(?:\.(?:dist|example|sample|template))?$/,
    namedEnvironment:
      /(?:^|\/)env[._-](?:dev|development|local|docker|test|staging|prod|production|dist|example|sample|template)$/,
  },
  'i',
);

export const textRecognisers: readonly Recogniser[] = [
  { paths: /\.kafka$/, prefilter: /topic/, find: findInKafkaFile },
  { paths: variableMapping, prefilter: /(?!)/, find: findInJson },
  { paths: translations, prefilter: /(?!)/, find: findInJson },
  {
    paths: withExtension('ya?ml'),
    prefilter: configKeywords,
    maxLength,
    readsProperties: true,
    find: findInYaml,
  },
  {
    paths: /(?:^|\/)(?:package-lock|npm-shrinkwrap|composer\.lock|\.eddy\/services)\.json$/,
    prefilter: /(?!)/,
    find: findInJson,
  },
  { paths: /(?:^|\/)\.eddy\/schemas\.json$/, prefilter: /topic/, maxLength, find: findInSchemaChoices },
  { paths: /(?:^|\/)\.eddy\/cluster\.json$/, prefilter: /topic/, maxLength, find: findInClusterFile },
  {
    paths: withExtension('jsonc?'),
    prefilter: topicKeywords,
    maxLength,
    readsProperties: true,
    find: findInJson,
  },
  {
    paths: withExtension('properties'),
    prefilter: configKeywords,
    readsProperties: true,
    find: findInProperties,
  },
  {
    paths: withExtension('ini|cfg|conf'),
    prefilter: configKeywords,
    maxLength,
    readsProperties: true,
    find: findInSections,
  },
  {
    paths: withExtension('toml|alloy|river|hcl|nomad|tfvars'),
    prefilter: /topic/i,
    maxLength,
    find: findInBlocks,
  },
  { paths: withExtension('xml|config'), prefilter: /topic|["']kafka:/i, maxLength, find: findInXml },
  {
    paths: environmentFile,
    prefilter: topicKeywords,
    readsProperties: true,
    find: findInEnvironment,
  },
  { paths: /\.(?:http|rest)$/, prefilter: /topic/i, maxLength, hasLabels: true, find: findInHttpRequests },
  { paths: /(?:^|\/)kafka[-_./]topics\.(?:txt|list)$/i, prefilter: /\w/, maxLength, find: findInTopicList },
  { paths: /\.ipynb$/, prefilter: /kafka|faust|quixstreams/i, find: findInNotebook },
  { paths: /\.(?:tf|tofu)$/, prefilter: topicKeywords, find: findInTerraform },
  { paths: /\.(?:k?sql)$/i, prefilter: topicKeywords, hasLabels: true, find: findInSql },
  {
    paths: /\.(?:sh|bash|zsh|ksh|bat|cmd|psm?1)$|(?:^|\/)(?:Jenkinsfile|Procfile)$/i,
    prefilter: topicKeywords,
    find: findInShell,
  },
  {
    paths: /(?:^|\/)(?:Dockerfile|Containerfile)(?:\.[\w.-]+)?$|\.Dockerfile$/i,
    prefilter: topicKeywords,
    find: findInDockerfile,
  },
  {
    paths: /(?:^|\/)(?:GNU)?[Mm]akefile(?:\.\w+)?$|\.mk$|(?:^|\/)justfile$/,
    prefilter: topicKeywords,
    find: findInMakefile,
  },
  { paths: /\.(?:mdx?|markdown|adoc|asciidoc|rst)$/i, prefilter: topicKeywords, find: findInDocumentation },
];

import addonSupport from './versions/addon-support.json' with { type: 'json' };
import breakingChanges from './versions/breaking-changes.json' with { type: 'json' };
import bundles from './versions/bundles.json' with { type: 'json' };
import defects from './versions/defects.json' with { type: 'json' };
import featureGates from './versions/feature-gates.json' with { type: 'json' };
import knownSoftware from './versions/known-software.json' with { type: 'json' };
import providerBuilds from './versions/provider-builds.json' with { type: 'json' };
import releases from './versions/releases.json' with { type: 'json' };
import removedAdmissionPlugins from './versions/removed-admission-plugins.json' with { type: 'json' };
import removedApis from './versions/removed-apis.json' with { type: 'json' };
import removedFlags from './versions/removed-flags.json' with { type: 'json' };
import removedVolumeTypes from './versions/removed-volume-types.json' with { type: 'json' };

/** The schema of a table's `spec`, without the `date` and `sources` that every table has. */
interface SpecSchema {
  readonly description: string;
  readonly required?: readonly string[];
  readonly properties: object;
  readonly $defs?: object;
}

/** The kinds of version tables. The generated type of each one's `spec` is `KINDSpec`. */
const SPECS: Readonly<Record<string, SpecSchema>> = {
  AddonSupport: addonSupport,
  Releases: releases,
  RemovedApis: removedApis,
  RemovedFlags: removedFlags,
  RemovedAdmissionPlugins: removedAdmissionPlugins,
  RemovedVolumeTypes: removedVolumeTypes,
  FeatureGates: featureGates,
  Defects: defects,
  ProviderBuilds: providerBuilds,
  KnownSoftware: knownSoftware,
  Bundles: bundles,
  BreakingChanges: breakingChanges,
};

const documentOf = (kind: string, { description, required = [], properties, $defs }: SpecSchema) => ({
  title: `${kind}Document`,
  description,
  type: 'object',
  additionalProperties: false,
  required: ['apiVersion', 'kind', 'metadata', 'spec'],
  properties: {
    apiVersion: { const: 'premortem.dev/v1alpha1', description: 'Always premortem.dev/v1alpha1.' },
    kind: { const: kind, description: `Always ${kind}.` },
    metadata: { $ref: 'common.json#/$defs/Metadata' },
    spec: { $ref: `#/$defs/${kind}Spec` },
  },
  $defs: {
    ...$defs,
    [`${kind}Spec`]: {
      title: `${kind}Spec`,
      description,
      type: 'object',
      additionalProperties: false,
      required: ['date', 'sources', ...required],
      properties: {
        date: { $ref: 'common.json#/$defs/CalendarDate', description: 'When the table was last checked against its sources.' },
        sources: { $ref: 'common.json#/$defs/Citations' },
        ...properties,
      },
    },
  },
});

/** The schema of each kind's document. */
export const VERSION_SCHEMAS = Object.entries(SPECS).map(([kind, spec]) => documentOf(kind, spec));

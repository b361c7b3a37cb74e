import { DISTRIBUTION_FILE } from '../../../input/runbooks/edits/formats.js';
import { API_SERVER } from '../../../input/runbooks/edits/settings.js';
import type { FilesPart } from '../../../input/runbooks/subject-parts.js';

/** Captures the name of the distribution that reads the file (https://docs.k3s.io/cli/server). */
const CONFIGURATION = /^\/etc\/rancher\/(k3s|rke2)\/config\.yaml(?:\.d\/[^/]+\.yaml)?$/;

export const files: FilesPart = {
  configurationAt(target) {
    const component = CONFIGURATION.exec(target)?.[1];
    return component ? { format: DISTRIBUTION_FILE, sections: [API_SERVER], component, isOpaque: true } : undefined;
  },
  // https://docs.k3s.io/installation/packaged-components
  appliedManifests: /^\/var\/lib\/rancher\/(?:k3s|rke2)\/server\/manifests\//,
};

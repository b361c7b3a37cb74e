/** Stands in for the module `premortem:rules` of the build. */
import { prepare } from '../../src/engine/judge/rule/prepare.js';
import { catalogueTexts } from '../engine/judge/rules.js';

export default prepare(catalogueTexts).prepared;

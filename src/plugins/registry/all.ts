/** Registers the traits and the optional parts of all subjects. Each entry point imports this module, and the core never does. */
import './parts.js';
import './traits.js';

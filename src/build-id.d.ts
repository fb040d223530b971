/** A hash of the sources that this build was made from; set by vite.config.ts. */
declare const __BUILD_ID__: string;
/** The fingerprint of the sources whose state a checkpoint holds. */
declare const __ENGINE_ID__: string;

/** Installs `window.screenFaults()`, which lists broken text and disagreements about the leader. It needs boxes.js. */
(() => {
  const PLACEHOLDER = /\{\$?[\w-]+(\(\))?\}|\bundefined\b|\bNaN\b|\[object /;
  const all = (selector) => [...document.querySelectorAll(selector)];

  function placeholders() {
    const attributes = all('[title], [aria-label]').flatMap((one) => [
      one.getAttribute('title'),
      one.ariaLabel,
    ]);
    const texts = [...document.body.innerText.split('\n'), ...attributes];
    return texts.filter((text) => PLACEHOLDER.test(text ?? '')).map((text) => `placeholder: "${text}"`);
  }

  /** Return the leader that each visible part of the screen names, or "" if it says that there is none. */
  function leaders({ leads, leaderless }) {
    const claims = {};
    if (all('[data-replica]:not([data-value])').length > 0) {
      claims.stage = all('[data-replica][data-state=leader]')
        .map((one) => one.dataset.replica)
        .join();
    }
    for (const { textContent, parentElement } of all('[data-status] > p > b')) {
      const name = new RegExp(leads).exec(parentElement.textContent)?.[1];
      if (name !== undefined || new RegExp(leaderless).test(textContent)) claims.status = name ?? '';
    }
    return claims;
  }

  window.screenFaults = (words) => {
    const claims = leaders(words);
    const disagree = new Set(Object.values(claims)).size > 1;
    return [
      ...placeholders(),
      ...window.textFaults(),
      ...(disagree ? [`leader: ${JSON.stringify(claims)}`] : []),
    ];
  };
})();

"""The course as a static website. `static/src/wire/site.ts` reads what this package writes."""

/** The state of Learn's search. It outlives the page, so that a reader who returns from an answer sees the same list. */
class SearchState {
  query = $state('');
  showsQuestions = $state(false);
  /** The results replace the rest of the page. */
  isActive = $derived(this.query.trim() !== '');
}

export const search = new SearchState();

/**
 * The book's letters, for a page that is one file. A font made of bytes is there at once, so the
 * first words are already measured with it.
 */

/*! "Book Label" is a subset of Inter, (c) The Inter Project Authors, SIL Open Font License 1.1 */
import regular from '../../../docs/_static/fonts/label-regular.woff2';
import semibold from '../../../docs/_static/fonts/label-semibold.woff2';

document.fonts.add(new FontFace('Book Label', regular));
document.fonts.add(new FontFace('Book Label', semibold, { weight: '600 700' }));

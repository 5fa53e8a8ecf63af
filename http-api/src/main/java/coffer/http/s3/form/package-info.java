/** Browser uploads: forms that store an object, see the AWS page "POST Object". */
@NullMarked
package coffer.http.s3.form;

import org.jspecify.annotations.NullMarked;

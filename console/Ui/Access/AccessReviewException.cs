namespace GitOpsKafka.Ui.Access;

/// <summary>The permissions of a user are unknown, so the request is denied. The cause has been logged.</summary>
internal sealed class AccessReviewException(Exception inner)
    : Exception("the API server did not complete the access reviews", inner);

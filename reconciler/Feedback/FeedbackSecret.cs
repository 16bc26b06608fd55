using GitOpsKafka.Reconciler.Git.Fetching;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// An API token or a webhook URL, and the CAs of its server. It is not a record, so that its text never contains the
/// value. Immutable.
/// </summary>
internal sealed class FeedbackSecret(string value, ServerTrust? trust)
{
    public string Value => value;

    /// <summary>The trusted CAs; null for the system's trust store.</summary>
    public ServerTrust? Trust => trust;
}

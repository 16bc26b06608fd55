namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>How the planned revision relates to the head of its branch.</summary>
public enum HeadState
{
    /// <summary>The revision is the head that the last poll found.</summary>
    Current,

    /// <summary>The revision stands in for a newer commit that has errors.</summary>
    Rejected,

    /// <summary>The last poll failed, so the head is unknown.</summary>
    Unreadable,
}

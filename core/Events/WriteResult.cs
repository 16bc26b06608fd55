namespace GitOpsKafka.Core.Events;

/// <summary>How a server responded to a write.</summary>
public enum WriteResult
{
    /// <summary>The server did not confirm the write. It may have taken effect.</summary>
    Unknown,
    Applied,

    /// <summary>The object to delete did not exist.</summary>
    Unchanged,

    /// <summary>The server rejected the write, or a part of it.</summary>
    Rejected,
}

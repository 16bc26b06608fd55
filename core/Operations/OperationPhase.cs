namespace GitOpsKafka.Core.Operations;

/// <summary>The phase of an operation. All phases after <see cref="Running"/> are results.</summary>
public enum OperationPhase
{
    /// <summary>Nothing irreversible has been sent.</summary>
    Waiting,

    /// <summary>The server may have received a write.</summary>
    Running,

    /// <summary>The operation is complete.</summary>
    Succeeded,

    /// <summary>The operation was interrupted, and it is unknown what the server has applied.</summary>
    Unconfirmed,

    /// <summary>The request is invalid. An edit of the request starts another attempt.</summary>
    Rejected,

    /// <summary>The operation did not start by its deadline.</summary>
    Expired,

    /// <summary>A person has canceled the operation.</summary>
    Canceled,

    /// <summary>The request was removed. If it returns, it starts another attempt.</summary>
    Withdrawn,

    /// <summary>The request came with a new resource, and never runs.</summary>
    Skipped,
}

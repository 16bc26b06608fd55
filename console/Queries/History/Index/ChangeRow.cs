using System.Runtime.InteropServices;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// One change in memory. It refers to the same events as a <see cref="ChangeHistory"/>, by their
/// numbers in an <see cref="AuditTable"/>. The number 0 means none.
/// </summary>
[StructLayout(LayoutKind.Auto)]
internal struct ChangeRow
{
    public int Resource;
    public int Person;
    public int Commit;
    public int Origin;

    /// <summary>The first event other than drift. Drift alone is not a change, so searches skip a row without it.</summary>
    public int First;
    public int Requested;
    public int Blocked;
    public int FirstStart;
    public int Progress;
    public int LastFailure;
    public int Outcome;

    /// <summary>See <see cref="EventFacts.ClientImpact"/>.</summary>
    public int ClientImpact;
    public ChangeState State;

    /// <summary>Whether the block has ended, or the commit requested the failed change again under a new id.</summary>
    public bool IsObsolete;

    /// <summary>Whether a delayed deletion continues under another id. Lists and counts omit this row.</summary>
    public bool IsContinued;

    /// <summary>The event that dates the change.</summary>
    public readonly int Beginning
    {
        get
        {
            if (Requested != 0)
                return Requested;
            return Blocked != 0 ? Blocked : First;
        }
    }
}

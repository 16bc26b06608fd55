namespace GitOpsKafka.Queries.History.Index;

/// <summary>One commit of one source in memory. The numbers refer to the tables of an <see cref="AuditTable"/>.</summary>
internal struct CommitRow
{
    public string Subject;
    public int Source;
    public int Author;

    /// <inheritdoc cref="CommitFacts.Sequence"/>
    public long Sequence;

    /// <inheritdoc cref="CommitFacts.NewerCommits"/>
    public int NewerCommits;

    /// <summary>The earliest event that names the commit.</summary>
    public int First;

    /// <summary>The last event that accepted or rejected the commit; 0 if there is none.</summary>
    public int Revision;
}

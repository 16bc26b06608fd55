namespace GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

/// <summary>What the clients observed while the cluster changed. Immutable.</summary>
/// <param name="Acknowledged">The number of records that the brokers acknowledged.</param>
/// <param name="Lost">The number of acknowledged records that were missing at the end.</param>
/// <param name="Duplicated">The number of additional copies of records.</param>
/// <param name="Reordered">
/// The number of records that precede a record that was sent earlier to the same partition.
/// </param>
/// <param name="LongestStall">The longest time between two consecutive acknowledgments of one producer.</param>
/// <param name="Errors">The errors of client calls, each with the time since the load began.</param>
internal sealed record LoadReport(
    int Acknowledged,
    int Lost,
    int Duplicated,
    int Reordered,
    TimeSpan LongestStall,
    IReadOnlyList<string> Errors
)
{
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Acknowledged} records acknowledged; lost {Lost}, duplicated {Duplicated}, reordered "
                + $"{Reordered}, errors {Errors.Count}, longest stall {LongestStall.TotalSeconds:0.0} s"
        );

    /// <summary>Asserts that no record was lost, duplicated or reordered, and that no client call failed.</summary>
    public void AssertIntactWithoutErrors()
    {
        AssertRecordsIntact();
        Assert.True(Errors.Count == 0, string.Join('\n', Errors));
    }

    /// <summary>
    /// Asserts that no record was lost, duplicated or reordered. Client calls may have failed, because their records
    /// were never acknowledged.
    /// </summary>
    public void AssertRecordsIntact()
    {
        Assert.Equal((0, 0, 0), (Lost, Duplicated, Reordered));
        Assert.NotEqual(0, Acknowledged);
    }
}

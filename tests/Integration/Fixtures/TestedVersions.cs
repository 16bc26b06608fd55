namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// The Kafka versions for tests whose behavior barely depends on the version: the newest one, or every supported one
/// under soak.
/// </summary>
public static class TestedVersions
{
    public static TheoryData<string> All => Campaign.IsSoak ? new() { "3.9.2", "4.2.1", "4.3.1" } : new() { "4.3.1" };
}

[assembly: TestCollectionOrderer(
    "GitOpsKafka.Tests.Integration.Fixtures.LongestFirst",
    "GitOpsKafka.Tests.Integration"
)]

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// Runs the collections that share servers first, because they take minutes and a single class takes seconds. The
/// default order is random, so a long collection could start after all others have finished. Among the collections that
/// share servers, the crash tests and the live platform take longest, and they also sort first by name.
/// </summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections
            .OrderBy(collection => collection.CollectionDefinition is null)
            .ThenBy(collection => collection.DisplayName, StringComparer.Ordinal);
}

using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Docs;

internal static class ManualPages
{
    /// <summary>
    /// Returns the Markdown files in the root and in <c>docs</c>, relative to the root of the checkout.
    /// </summary>
    public static IEnumerable<string> All() =>
        Directory
            .GetFiles(Checkout.Root, "*.md")
            .Concat(Directory.GetFiles(Path.Combine(Checkout.Root, "docs"), "*.md", SearchOption.AllDirectories))
            .Select(file => Path.GetRelativePath(Checkout.Root, file))
            .Order(StringComparer.Ordinal);

    /// <summary>Fails with the full text of every problem. <c>Assert.Empty</c> would truncate the list.</summary>
    public static void AssertNoProblems(IReadOnlyCollection<string> problems) =>
        Assert.True(problems.Count == 0, string.Join('\n', problems));
}

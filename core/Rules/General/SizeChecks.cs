namespace GitOpsKafka.Core.Rules.General;

/// <summary>The checks for minimum sizes that the rules of several kinds share.</summary>
internal static class SizeChecks
{
    /// <summary>
    /// In Java's <c>-Xmx512m</c>, the suffix means mebibytes, so users easily write a quantity that means half a byte.
    /// </summary>
    public const string SuffixHint = "the suffix m means thousandths, and M means millions";

    private static readonly Quantity MinHeap = Quantity.Parse("32Mi");

    private static readonly string HeapDetail = $"must be at least {MinHeap}; {SuffixHint}";

    public static IEnumerable<Finding> CheckHeap(FieldPath podsPath, JvmOptions? jvm) =>
        IsTooSmall(jvm)
            ? [Finding.Invalid(podsPath.Field("jvm").Field("heap"), Print.Value($"{jvm!.Heap}"), HeapDetail)]
            : [];

    public static bool IsTooSmall(JvmOptions? jvm) => jvm?.Heap is { } heap && heap < MinHeap;

    public static CelConstraint HeapConstraint(string podsPath) =>
        MinimumConstraint($"{podsPath}.jvm.heap", MinHeap, HeapDetail);

    /// <summary>
    /// A quantity is a string or an integer, so the expression handles both. It avoids <c>string(self)</c>, because
    /// Kubernetes cannot estimate its cost.
    /// </summary>
    public static CelConstraint MinimumConstraint(string field, Quantity minimum, string detail) =>
        new(
            field,
            $"type(self) == int ? self >= {(long)minimum.Value} : quantity(self).compareTo(quantity('{minimum}')) >= 0",
            FieldErrorType.Invalid,
            detail
        );
}

namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>Reads and writes IDs and ordinals in annotations, such as <c>2,3</c>. Pure.</summary>
public static class NumberList
{
    public static string Format(IEnumerable<int> numbers) => string.Join(',', numbers.Order());

    /// <summary>Returns the items that are numbers.</summary>
    public static ImmutableSortedSet<int> Parse(string? text) =>
        text is null ? [] : [.. text.Split(',').Select(ParseOne).OfType<int>()];

    /// <returns>Null unless the text consists only of digits.</returns>
    public static int? ParseOne(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}

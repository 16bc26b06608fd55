using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>Parses the URL parameters of the history views. An invalid value causes an error that names it.</summary>
public static class QueryParameters
{
    private const int MinIdLength = 4;
    private const int MaxIdLength = 64;

    /// <summary>Returns the value of an enum member in a URL, such as <c>in-progress</c>.</summary>
    public static string NameOf<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    public static IEnumerable<string> NamesOf<T>()
        where T : struct, Enum => Enum.GetValues<T>().Select(NameOf);

    /// <summary>Returns the enum member that has a name from <see cref="NamesOf{T}"/>.</summary>
    internal static T MemberOf<T>(string name)
        where T : struct, Enum => Enum.GetValues<T>().First(value => NameOf(value) == name);

    internal static DateTimeOffset? ParseTime(ViewRequest request, string parameter, DateTimeOffset now)
    {
        if (request.Query(parameter) is not { } text)
            return null;
        return Durations.TryParse(text, now)?.ToUniversalTime()
            ?? throw new InvalidQueryException(
                $"{parameter}: \"{text}\" is not a time. Use a duration before now, such as 15m or 7d, or a "
                    + "timestamp, such as 2026-03-01 12:00. Times are in UTC unless they have an offset."
            );
    }

    internal static ResourceKey? ParseResource(ViewRequest request, string parameter)
    {
        if (request.Query(parameter) is not { } text)
            return null;
        if (ResourceKey.TryParse(text, out var key))
            return key;
        throw new InvalidQueryException($"{parameter}: \"{text}\" is not a resource. Use Kind/namespace/name.");
    }

    /// <summary>Checks that the text can be a hash or a prefix of one.</summary>
    /// <param name="noun">What the hash identifies, such as <c>commit hash</c>.</param>
    internal static void RequireHash(string text, string noun)
    {
        if (text.Length is < MinIdLength or > MaxIdLength || !text.All(char.IsAsciiHexDigit))
            throw new InvalidQueryException(
                $"\"{text}\" is not a {noun}. Use {MinIdLength} to {MaxIdLength} hexadecimal digits."
            );
    }

    /// <summary>Returns the requested page, or the last page if the number is too high.</summary>
    /// <param name="find">Takes the number of results to skip, and the number to return.</param>
    internal static PagedList<T> PageOf<T>(ListRequest list, Func<int, int, Slice<T>> find)
    {
        var page = Math.Min(list.Page, int.MaxValue / list.PageSize);
        var slice = find((page - 1) * list.PageSize, list.PageSize);
        var lastPage = Math.Max(1, (slice.Total + list.PageSize - 1) / list.PageSize);
        if (page > lastPage)
        {
            page = lastPage;
            slice = find((page - 1) * list.PageSize, list.PageSize);
        }

        return new PagedList<T>(slice.Items, page, list.PageSize, slice.Total);
    }
}

using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated;

/// <summary>The environment variables that select the cases of a campaign.</summary>
internal static class CampaignSettings
{
    /// <summary>Whether campaigns run at their full size.</summary>
    public static bool IsSoak { get; } = Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1";

    /// <summary>The number of cases to run; null for the campaign's own number.</summary>
    public static int? Count { get; } = ReadNumber("GITOPSKAFKA_SEEDS");

    /// <summary>The only seeds to run, separated by commas; null to run all.</summary>
    public static int[]? Seeds { get; } =
        Environment.GetEnvironmentVariable("GITOPSKAFKA_SEED") is { Length: > 0 } list
            ? Array.ConvertAll(list.Split(','), seed => int.Parse(seed, CultureInfo.InvariantCulture))
            : null;

    /// <summary>The names of the cases to run; null to run all.</summary>
    public static Regex? Names { get; } =
        Environment.GetEnvironmentVariable("GITOPSKAFKA_CASE") is { Length: > 0 } pattern ? new Regex(pattern) : null;

    /// <summary>The time after which a part starts no further case; null for no limit.</summary>
    public static TimeSpan? TimeLimit { get; } =
        ReadNumber("GITOPSKAFKA_SECONDS") is { } seconds ? TimeSpan.FromSeconds(seconds) : null;

    /// <summary>Whether particular cases were requested.</summary>
    public static bool IsReplay => Seeds is not null || Names is not null;

    private static int? ReadNumber(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : null;
}

using GitOpsKafka.Queries;

namespace GitOpsKafka.Ui.Components;

/// <summary>An icon. Immutable.</summary>
/// <param name="Outline">An SVG path on a grid of 24 by 24 units.</param>
public sealed record IconName(string Outline)
{
    private const string Ring = "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0";

    public static readonly IconName Overview = new("M4 4h7v9H4zM15 4h5v5h-5zM15 13h5v7h-5zM4 17h7v3H4z");
    public static readonly IconName Cluster = new("M4 4h16v6H4zM4 14h16v6H4zM8 7h.01M8 17h.01");
    public static readonly IconName Topic = new("M12 3l9 5-9 5-9-5zM3 12.5l9 5 9-5M3 17l9 5 9-5");
    public static readonly IconName Group = new(
        "M3 12h7M10 5v14M10 5h6M10 12h6M10 19h6M17 3.5h4v3h-4zM17 10.5h4v3h-4zM17 17.5h4v3h-4z"
    );
    public static readonly IconName User = new("M8 8a4 4 0 1 0 8 0a4 4 0 1 0-8 0M4 21c0-4 3-6 8-6s8 2 8 6");
    public static readonly IconName Connector = new("M9 3v5M15 3v5M6 8h12v3a6 6 0 0 1-12 0zM12 17v4");
    public static readonly IconName Schema = new("M9 4C5 4 8 11 4 12c4 1 1 8 5 8M15 4c4 0 1 7 5 8-4 1-1 8-5 8");
    public static readonly IconName Backup = new("M3 4h18v5H3zM5 9v11h14V9M10 13h4");
    public static readonly IconName Commit = new("M2 12h6M16 12h6M8 12a4 4 0 1 0 8 0a4 4 0 1 0-8 0");
    public static readonly IconName Change = new("M12 3v12M6 9h12M6 20h12");
    public static readonly IconName Log = new("M5 3h14v18H5zM9 8h6M9 12h6M9 16h3");
    public static readonly IconName Clock = new($"{Ring}M12 7v5l3 2");
    public static readonly IconName Shield = new("M12 3l8 3v6c0 4-3 7-8 9-5-2-8-5-8-9V6zM9 12l2 2 4-4");
    public static readonly IconName Success = new($"{Ring}M8 12l3 3 5-6");
    public static readonly IconName Warning = new("M12 3l10 17H2zM12 10v4M12 17h.01");
    public static readonly IconName Error = new($"{Ring}M9 9l6 6M15 9l-6 6");
    public static readonly IconName Info = new($"{Ring}M12 11v5M12 8h.01");
    public static readonly IconName Inactive = new($"{Ring}M8 12h8");
    public static readonly IconName Progress = new("M21 12a9 9 0 1 1-9-9");
    public static readonly IconName Usage = new("M4 4v16h16M9 16v-4M14 16V6M19 16V9");
    public static readonly IconName Search = new("M4 11a7 7 0 1 0 14 0a7 7 0 1 0-14 0M16 16l5 5");
    public static readonly IconName Theme = new("M20 14A8 8 0 1 1 10 4a7 7 0 0 0 10 10z");
    public static readonly IconName Help = new($"{Ring}M9.5 9.5a2.5 2.5 0 1 1 2.5 2.5v1.5M12 17h.01");
    public static readonly IconName Close = new("M6 6l12 12M18 6L6 18");
    public static readonly IconName Copy = new("M9 9h11v11H9zM5 15H4V4h11v1");
    public static readonly IconName Empty = new("M3 13l3-8h12l3 8v6H3zM3 13h5l1 3h6l1-3h5");

    /// <summary>Returns the icon of a level, so that color is not the only indication.</summary>
    public static IconName Of(StatusLevel level) =>
        level switch
        {
            StatusLevel.Success => Success,
            StatusLevel.Warning => Warning,
            StatusLevel.Error => Error,
            StatusLevel.Inactive => Inactive,
            _ => Info,
        };
}

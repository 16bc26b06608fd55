using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.RegularExpressions;
using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Hooks;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Ui.Login;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Setup;
using static GitOpsKafka.Tests.Unit.Docs.MarkdownPage;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/configuration.md</c> from the flag tables and the options classes.</summary>
internal static partial class ConfigurationPage
{
    private const string Introduction = """
        This page lists the flags and configuration keys of the reconciler, the worker, the webhook, the console and the
        backup pods. Most installations need only some of the following keys.
        """;

    private const string Sources = """
        You can set a key in these ways, from the lowest to the highest precedence:

        1. In `appsettings.json` in the working directory, where each colon starts a nested object. A process reads
           the file when it starts.
        2. As an environment variable, with `__` in place of each colon: `Git__PollInterval=30s`.
        3. On the command line, with its flag or its full name: `--poll-interval 30s` or `--Git:PollInterval 30s`.
        4. As a file in the directory that `--settings-directory` names. The file has the name of the environment
           variable. Use this for secrets.

        Durations have the form `30s`, `5m`, `1h30m`, `7d` or `01:30:00`. Sizes are numbers of bytes.

        `gitopskafka run` reads the keys of the reconciler, the worker and the webhook in the same ways, but takes a
        full name as `--set Git:PollInterval=30s` and a JSON file as `--settings-file`.

        An unknown flag or key is an error: the program exits with 2 and suggests the nearest name. The processes can
        share their environment, so a process skips the sections that it does not read, except on its command line. A
        variable with single underscores, such as `GIT_BRANCH`, sets no key and causes at most a warning.
        """;

    private static readonly string[] CommonKeys =
    [
        "Git:Url",
        "Git:Branch",
        "Git:Path",
        "Git:PollInterval",
        "Reconciler:Prune",
        "Reconciler:MaximumDeletes",
        "Reconciler:RestoreDrift",
        "Kubernetes:Namespace",
        "EventCluster:Replicas",
        "EventCluster:StorageSize",
        "Bus:BootstrapServers",
    ];

    /// <summary>The keys whose default depends on the machine. Their description explains the default.</summary>
    private static readonly string[] MachineDependent = ["Git:CacheDirectory", "Worker:Name"];

    public static string Generate(ProcessInventory inventory)
    {
        var page = new MarkdownPage("Configuration reference", nameof(ConfigurationPage));
        page.Add(Introduction);
        var sections = Sections();
        var rows = sections.SelectMany(section => KeyRows(section.Key, section.Value)).ToDictionary(row => row[0]);
        string[] header = ["Key", "Environment variable", "Default", "Range", "Description"];
        page.AddTable(header, CommonKeys.Select(key => rows[Code(key)]));
        page.Add("## Set a key");
        page.Add(Sources);
        page.Add("## Flags");
        SwitchTable[] tables =
        [
            ReconcilerSwitches.Table,
            WorkerSwitches.Table,
            WebhookSwitches.Table,
            BackupSwitches.Table,
            ConsoleSwitches.Table,
        ];
        foreach (var table in tables)
        {
            page.Add($"### {table.Program}");
            var isCommon = table.All.ToLookup(flag => table.Common.Contains(flag.Name), FlagRow);
            page.Add("Common options:");
            page.AddTable(["Flag", "Key", "Description"], isCommon[true]);
            page.Add("Other options:");
            page.AddTable(["Flag", "Key", "Description"], isCommon[false]);
        }

        page.Add("## Configuration keys");
        foreach (
            var keys in inventory
                .Keys.GroupBy(key => key.Key.Split(':')[0])
                .OrderBy(keys => keys.Key, StringComparer.Ordinal)
        )
        {
            var programs = keys.Select(key => key.Program).Distinct().Order(StringComparer.Ordinal);
            page.Add($"### {keys.Key}");
            page.Add($"Read by {Code(programs)}.");
            page.AddTable(header, KeyRows(keys.Key, sections[keys.Key]));
        }

        return page.ToString();
    }

    private static Dictionary<string, object> Sections() =>
        new(StringComparer.Ordinal)
        {
            ["AuditCheckpoints"] = new AuditCheckpointOptions(),
            ["Bus"] = new BusOptions(),
            ["Certificates"] = new CertificateOptions(),
            ["Console"] = new ConsoleOptions(),
            ["EventCluster"] = new EventClusterOptions(),
            ["Feedback"] = new FeedbackOptions(),
            ["Git"] = new GitSourceOptions(),
            ["HealthChecks"] = new HealthOptions(),
            ["Hooks"] = new HookOptions(),
            ["Job"] = new JobOptions(),
            ["Kafka"] = new KafkaAdminOptions(),
            ["Kubernetes"] = new KubernetesApiOptions(),
            ["LeaderElection"] = new LeaderElectionOptions(),
            ["Oidc"] = new OidcOptions(),
            ["Pump"] = new PumpOptions(),
            ["Reconciler"] = new ReconcilerOptions(),
            ["Setup"] = new SetupOptions(),
            ["Webhook"] = new WebhookOptions(),
            ["Worker"] = new WorkerOptions(),
        };

    private static string[] FlagRow(Switch flag) =>
        [
            Code($"{flag.Name} {flag.ValueName}".TrimEnd()),
            flag.Setting.Split(':') is [var section, _, ..]
                ? $"[`{flag.Setting}`](#{section.ToLowerInvariant()})"
                : Code(flag.Setting),
            FromPlainText(flag.Help),
        ];

    private static List<string[]> KeyRows(string section, object options)
    {
        var docs = new XmlDocs(property => $"{section}:{property}");
        var rows = new List<string[]>();
        foreach (var property in options.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance))
        {
            var key = $"{section}:{property.Name}";
            var value = property.GetValue(options);
            if (value is not null && property.PropertyType.Name.EndsWith("Options", StringComparison.Ordinal))
            {
                rows.AddRange(KeyRows(key, value));
                continue;
            }

            var range = RangeOf(property);
            var description = RestatedDefault().Replace(docs.Describe(options.GetType(), property.Name), "");
            if (range.Length > 0)
                description = RestatedRange().Replace(description, "");

            var shownKey = value is IDictionary<string, string> ? $"{key}:NAME" : key;
            rows.Add([
                Code(shownKey),
                Code(shownKey.Replace(":", "__", StringComparison.Ordinal)),
                MachineDependent.Contains(key) ? "" : FormatDefault(value),
                range,
                description.Trim(),
            ]);
        }

        return rows;
    }

    private static string FormatDefault(object? value) =>
        value switch
        {
            null or "" or IDictionary<string, string> { Count: 0 } => "",
            string text => Code(text),
            bool isSet => Code(isSet ? "true" : "false"),
            TimeSpan duration => Code(GoDuration.Format(duration)),
            IEnumerable<string> items => Code(items),
            int
            or long
                when Convert.ToInt64(value, CultureInfo.InvariantCulture) is var size
                    && size > 0
                    && size % (1 << 20) == 0 => $"`{size}` ({LimitsPage.Size(size)})",
            IFormattable number => Code(number.ToString(null, CultureInfo.InvariantCulture)),
            _ => throw new InvalidOperationException($"cannot format a default of type {value.GetType()}"),
        };

    private static string RangeOf(PropertyInfo property)
    {
        if (property.GetCustomAttribute<DurationRangeAttribute>() is { } durations)
            return $"{durations.Shortest} to {durations.Longest}";
        if (property.GetCustomAttribute<RangeAttribute>() is { } numbers)
            return string.Create(CultureInfo.InvariantCulture, $"{numbers.Minimum:#,0.##} to {numbers.Maximum:#,0.##}");
        return "";
    }

    /// <summary>Matches text such as <c>Default 10 s.</c>, which the column Default already shows.</summary>
    [GeneratedRegex(
        @" (The default is|Default) (`[^`]+`|true|false|\d([\d,.]*\d)?( [A-Za-z]+)?)(\.(?= |$)|[;,](?= \d))",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex RestatedDefault();

    /// <summary>Matches text such as <c>1 second to 1 hour.</c>, which the column Range already shows.</summary>
    [GeneratedRegex(
        @"(?<=\.) (Up|[\d.]+( \w+)?) to [\d,]+( \w+)?\.|, from \d+ \w+ to \d+ \w+",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex RestatedRange();
}

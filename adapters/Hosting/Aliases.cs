using System.Collections.Immutable;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>
/// Lists the hidden aliases of flags, configuration keys and environment variables. An alias works like its name, but
/// the help and shell completion do not show it. To rename something, add its old name here. Never remove an entry.
/// </summary>
public static class Aliases
{
    public static ImmutableArray<FlagAlias> Flags { get; } =
    [
        new("gitopskafka audit", "--bootstrap", "--bootstrap-servers"),
        new("gitopskafka audit", "--filename", "--file"),
        new("gitopskafka backup cancel", "--bootstrap", "--bootstrap-servers"),
        new("gitopskafka backup restore", "--bootstrap", "--bootstrap-servers"),
        new("gitopskafka plan", "--default-namespace", "--namespace"),
        new("gitopskafka plan", "--filename", "--file"),
        new("gitopskafka run", "--bootstrap", "--bootstrap-servers"),
        new("gitopskafka run", "--kafka", "--kafka-bootstrap"),
        new("gitopskafka run", "--name", "--source"),
        new("gitopskafka run", "--repo", "--repository"),
        new("gitopskafka run", "--spool", "--spool-directory"),
        new("gitopskafka validate", "--default-namespace", "--namespace"),
        new("gitopskafka validate", "--filename", "--file"),
        new("gitopskafka-reconciler", "--hand-applied", "--reconcile-unmanaged"),
        new("gitopskafka-reconciler", "--name", "--source"),
        new("gitopskafka-webhook", "--authority-secret", "--ca-secret"),
        new("gitopskafka-webhook", "--namespace", "--install-namespace"),
        new("gitopskafka-webhook", "--registration", "--webhook-configuration"),
    ];

    /// <summary>The aliases of configuration keys, which apply to every configuration source.</summary>
    public static ImmutableArray<NameAlias> Keys { get; } =
    [
        new("Bus:StopGrace", "Bus:ShutdownTimeout"),
        new("Certificates:AuthorityLife", "Certificates:CaLifetime"),
        new("Certificates:ClientsGrace", "Certificates:ClientsCaGracePeriod"),
        new("Certificates:LeafLife", "Certificates:LeafLifetime"),
        new("Certificates:TrustGrace", "Certificates:ClusterCaGracePeriod"),
        new("HealthChecks:DiskShare", "HealthChecks:MaxDiskUsage"),
        new("HealthChecks:VoterLag", "HealthChecks:MaxVoterLag"),
        new("Hooks:RememberAtMost", "Hooks:MaxDeliveryIds"),
        new("Hooks:RememberFor", "Hooks:DeduplicationWindow"),
        new("Pump:FirstPause", "Pump:InitialBackoff"),
        new("Pump:LongestPause", "Pump:MaxBackoff"),
        new("Pump:Member", "Pump:GroupInstanceId"),
        new("Pump:RevokeGrace", "Pump:RevokeTimeout"),
        new("Reconciler:HandApplied", "Reconciler:ReconcileUnmanaged"),
        new("Reconciler:RepeatAfter", "Reconciler:RequeueAfter"),
        new("Reconciler:Tick", "Reconciler:ResyncInterval"),
        new("Webhook:AuthoritySecret", "Webhook:CaSecret"),
        new("Webhook:Registration", "Webhook:ConfigurationName"),
    ];

    /// <summary>The aliases of the environment variables that the CLI reads.</summary>
    public static ImmutableArray<NameAlias> Variables { get; } =
    [new("GITOPSKAFKA_BOOTSTRAP", "GITOPSKAFKA_BOOTSTRAP_SERVERS")];

    /// <summary>Returns the aliases of one flag of a command or process.</summary>
    public static IEnumerable<string> OfFlag(string command, string name) =>
        Flags.Where(flag => flag.Command == command && flag.Name == name).Select(flag => flag.Alias);
}

/// <summary>Another spelling of a flag. Immutable.</summary>
/// <param name="Command">
/// The command or process that declares the flag, such as <c>gitopskafka run</c> or <c>gitopskafka-webhook</c>.
/// </param>
/// <param name="Name">The spelling that the help shows.</param>
public sealed record FlagAlias(string Command, string Alias, string Name);

/// <summary>Another spelling of a configuration key or an environment variable. Immutable.</summary>
/// <param name="Name">The spelling that the documentation shows.</param>
public sealed record NameAlias(string Alias, string Name);

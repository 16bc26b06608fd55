namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>The user of a request, as admission webhooks see it. Immutable.</summary>
public sealed record SimulatedUser(string Name, ImmutableArray<string> Groups)
{
    /// <summary>The service account of the GitOpsKafka processes.</summary>
    public static SimulatedUser Operator { get; } =
        new(
            "system:serviceaccount:gitopskafka:gitopskafka-worker",
            ["system:serviceaccounts", "system:serviceaccounts:gitopskafka", "system:authenticated"]
        );

    /// <summary>An administrator who uses kubectl.</summary>
    public static SimulatedUser Person { get; } = new("kubernetes-admin", ["system:masters", "system:authenticated"]);

    /// <summary>The built-in Kubernetes controllers.</summary>
    internal static SimulatedUser Controllers { get; } =
        new("system:kube-controller-manager", ["system:authenticated"]);

    /// <summary>Receives the warnings of the admission webhooks. Null discards them.</summary>
    internal Action<string>? OnWarning { get; init; }
}

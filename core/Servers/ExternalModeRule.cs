namespace GitOpsKafka.Core.Servers;

/// <summary>
/// EK-12 and ES-04: GitOpsKafka writes to an external server only if its manifest says so. The CRD does not require
/// the field, because the manifest of a live server that lacks it must stay valid.
/// </summary>
internal static class ExternalModeRule
{
    /// <summary>The mode. A resource can omit it only if it was already in the mode Manage.</summary>
    public const ManagementMode Omitted = ManagementMode.Manage;

    /// <param name="select">Returns the declared mode and the address of the server.</param>
    public static Rule For<TServer>(string id, Func<TServer, (ManagementMode? Mode, string? Address)> select)
        where TServer : Resource =>
        Rule.State<TServer>(
            id,
            Severity.Deny,
            "An external server declares its mode",
            "The mode Manage overwrites what the server has, so a forgotten line must not select it.",
            (server, input) => Check(select(server), input)
        );

    /// <summary>
    /// The CRD of version 0.2.0 stored Manage for an omitted field. A live Manage therefore counts as omitted, which
    /// keeps the manifest of such a server valid while it has the same address.
    /// </summary>
    private static IEnumerable<Finding> Check((ManagementMode? Mode, string? Address) server, RuleInput input)
    {
        if (server.Mode is null || (server.Mode == Omitted && input.IsLive))
            yield return Finding
                .Required(
                    FieldPath.Spec.Field("mode"),
                    "write `mode: Observe` to report differences without writing to the server, "
                        + "or `mode: Manage` to apply the manifests"
                )
                .WithHiddenValue(server.Address ?? "");
    }
}

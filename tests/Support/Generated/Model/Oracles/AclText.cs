using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>Compares the ACLs of a snapshot, such as <c>allow Write on topic "orders."* from 10.0.0.1</c>.</summary>
internal static partial class AclText
{
    /// <summary>Returns whether an ACL applies to every request that another applies to.</summary>
    /// <remarks>The rules are those of https://kafka.apache.org/documentation/#security_authz.</remarks>
    public static bool Covers(string wider, string narrower)
    {
        var (outer, inner) = (Parts().Match(wider).Groups, Parts().Match(narrower).Groups);
        var isPrefix =
            outer["prefixed"].Success && inner["name"].Value.StartsWith(outer["name"].Value, StringComparison.Ordinal);
        var isSameName = IsSame("name") && !inner["prefixed"].Success;
        return IsSame("permission")
            && IsSame("type")
            && (!outer["name"].Success || isPrefix || isSameName)
            && (!outer["host"].Success || IsSame("host"))
            && (
                IsSame("operation")
                || Implies(outer["permission"].Value, outer["operation"].Value, inner["operation"].Value)
            );

        bool IsSame(string part) => outer[part].Value == inner[part].Value;
    }

    private static bool Implies(string permission, string operation, string other) =>
        (permission, operation, other)
            is
                (_, "All", _)
                or
                ("allow", "Read" or "Write" or "Delete" or "Alter", "Describe")
                or
                ("allow", "AlterConfigs", "DescribeConfigs");

    [GeneratedRegex(
        """^(?<permission>\w+) (?<operation>\w+) on (the |every )?(?<type>\w+)( "(?<name>.*)"(?<prefixed>\*)?)?( from (?<host>.+))?$"""
    )]
    private static partial Regex Parts();
}

using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>Creates the state rules that apply to both a RestProxy and a SchemaRegistry.</summary>
internal static class HttpServiceRule
{
    public static Rule Deny(
        string id,
        string title,
        string why,
        Func<KarapaceIdentity, RuleInput, IEnumerable<Finding>> check
    ) =>
        Rule.State<Resource>(id, Severity.Deny, title, why, (resource, input) =>
                check(KarapaceIdentity.Of(resource)!, input)
            )
            .For(RestProxy.KindName, SchemaRegistry.KindName);
}

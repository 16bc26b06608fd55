using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>
/// GEN-11: the rule exceptions in <c>spec.exceptions</c>, which <see cref="SeverityPolicy"/> applies.
/// </summary>
internal static class ExceptionRules
{
    private const string Title = "Exceptions name a rule that can be waived and have a valid end date";

    private const string Why =
        "An invalid exception waives nothing. "
        + "A valid exception always causes a warning, so that it is not kept longer than it is needed.";

    /// <summary>Returns the rule for a kind whose definition implements <see cref="IProfiledKind"/>.</summary>
    public static Rule For<T>()
        where T : Resource => Rule.State<T>("GEN-11", Severity.Deny, Title, Why, Check);

    private static IEnumerable<Finding> Check(Resource resource, RuleInput input) =>
        SeverityPolicy.ExceptionsOf(resource).Select(entry => Check(entry.Exception, entry.Path, resource, input));

    private static Finding Check(RuleException exception, FieldPath path, Resource resource, RuleInput input) =>
        !SeverityPolicy.WaivableRules.Contains(exception.Rule)
            ? Finding.Unsupported(path.Field("rule"), Print.Value(exception.Rule ?? ""), SeverityPolicy.WaivableRules)
        : exception.LastDay is null
            ? Finding.Invalid(
                path.Field("until"),
                Print.Value(exception.Until ?? ""),
                "must be a date such as 2027-03-31"
            )
        : Finding
            .Remark(
                path,
                SeverityPolicy.HasExpired(exception, input.Time)
                    ? $"the exception for rule {exception.Rule} expired on {exception.Until}; "
                        + "fix the violation and remove the exception, or ask "
                        + $"{Print.Value(exception.Owner ?? "")} to extend it"
                    : $"{DescribeEffect(exception, resource, input)}; "
                        + $"the owner is {Print.Value(exception.Owner ?? "")}"
            )
            .AsWarning();

    private static string DescribeEffect(RuleException exception, Resource resource, RuleInput input)
    {
        var waived = $"rule {exception.Rule} is waived until {exception.Until}";
        if (!PolicyRule.Ids.Contains(exception.Rule))
            return waived;
        var policies = AppliedPolicy.For(resource, input.Related).ToList();
        return policies.Count > 0 && policies.TrueForAll(applied => !applied.Policy.AllowExceptions)
            ? $"the exception for rule {exception.Rule} has no effect, because no policy allows exceptions"
            : $"{waived} in the policies that allow exceptions";
    }
}

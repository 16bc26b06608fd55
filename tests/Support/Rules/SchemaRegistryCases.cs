using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class SchemaRegistryCases
{
    private static readonly KafkaTopic StorageTopic = Orders
        .WithTopicName("_schemas")
        .Partitions(1)
        .Set(("cleanup.policy", "compact"));

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "SR-02",
            Update(Shop, Shop.With(spec => spec with { Topic = "schemas" })),
            "spec.topic: Forbidden: is immutable, because the existing schema IDs would be lost",
            Update(Shop, Shop)
        ),
        Denies(
            "SR-02",
            Create(Shop, Shop.Named("second")),
            "spec.topic: Duplicate value: \"_schemas\": used by SchemaRegistry streaming/second",
            Create(
                Shop,
                Shop,
                Shop.Named("second").With(spec => spec with { ClusterRef = new ObjectRef { Name = "dev" } })
            )
        ),
        Denies(
            "SR-03",
            Create(Shop, Prod, StorageTopic.Partitions(12)),
            "spec.topic: Invalid value: \"_schemas\": must have 1 partition, not 12",
            Create(Shop, Prod, StorageTopic, Orders)
        ),
        Denies(
            "SR-03",
            Create(Shop, Prod, StorageTopic.Set(("cleanup.policy", "compact,delete"))),
            "spec.topic: Invalid value: \"_schemas\": must have cleanup.policy=compact",
            Create(Shop, Prod, StorageTopic)
        ),
        Warns(
            "SR-04",
            Update(Shop, Shop.With(spec => spec with { Compatibility = SchemaCompatibility.None })),
            "compatibility is relaxed from BACKWARD to NONE, so the registry will accept breaking changes",
            Update(Shop, Shop.With(spec => spec with { Compatibility = SchemaCompatibility.Full }))
        ),
        Warns(
            "SR-04",
            Update(OrderValue.WithCompatibility(SchemaCompatibility.FullTransitive), OrderValue, Shop),
            "compatibility is relaxed from FULL_TRANSITIVE to BACKWARD, so the registry will accept breaking changes",
            Update(OrderValue, OrderValue.WithCompatibility(SchemaCompatibility.Backward), Shop)
        ),
        Warns(
            "SR-04",
            Update(ShopWithCompatibility(SchemaCompatibility.Full), Shop),
            "compatibility is relaxed from FULL to BACKWARD, so the registry will accept breaking changes",
            Update(Shop, ShopWithCompatibility(SchemaCompatibility.Full))
        ),
        Warns(
            "SR-04",
            Update(ShopWithCompatibility(SchemaCompatibility.BackwardTransitive), Shop),
            "compatibility is relaxed from BACKWARD_TRANSITIVE to BACKWARD, so the registry will accept "
                + "breaking changes",
            Update(Shop, ShopWithCompatibility(SchemaCompatibility.BackwardTransitive))
        ),
        Warns(
            "SR-05",
            Create(Shop.With(spec => spec with { Replicas = 1 }), Prod),
            "the registry has 1 replica for 3 brokers; use at least 2, so that clients can look up schemas "
                + "during a restart",
            Create(Shop, Prod)
        ),
        Denies(
            "SR-06",
            Create(OrderValue.WithSchema(Order("""{"name":"shipTo","type":"Adress"}"""))),
            "spec.schema: Invalid value: Avro: \"Order.shipTo\": undefined name \"Adress\"",
            Create(OrderValue.WithReference("address-value").WithSchema(Order("""{"name":"shipTo","type":"Adress"}""")))
        ),
        Denies(
            "SR-06",
            Create(OrderValue.WithSchema(Order("""{"name":"total","type":"long","default":"none"}"""))),
            "spec.schema: Invalid value: Avro: \"Order.total\": the default is not of the type long; correct or remove it",
            Create(OrderValue.WithSchema(Order("""{"name":"total","type":"long","default":0}""")))
        ),
        Denies(
            "SR-06",
            Create(OrderValue.WithSchema("{\n  \"type\": record\n}")),
            "spec.schema: Invalid value: Avro: line 2: is not valid JSON, or is nested too deeply",
            Create(OrderValue)
        ),
        Denies(
            "SR-06",
            Create(OrderValue.With(spec => spec with { Type = SchemaType.Json, Schema = "[]" })),
            "spec.schema: Invalid value: JSON: must be a JSON object, true or false",
            Create(OrderValue.With(spec => spec with { Type = SchemaType.Json, Schema = "true" }))
        ),
        Denies(
            "SR-07",
            Update(Registered(OrderValue), OrderValue.WithSchema(Order(IdField, TotalField)), Shop),
            "spec.schema: Invalid value: breaks BACKWARD compatibility, because the new schema cannot read "
                + "existing records: \"Order.total\" is missing from the records and has no default",
            Update(Registered(OrderValue), OrderValue.WithSchema(Order(IdField, TotalField)))
        ),
        Denies(
            "SR-07",
            Update(Registered(OrderValue), OrderValue.WithSchema(Order(IdField, TotalField)), Shop),
            "spec.schema: Invalid value: breaks BACKWARD compatibility, because the new schema cannot read "
                + "existing records: \"Order.total\" is missing from the records and has no default",
            Update(OrderValue, OrderValue.WithSchema(Order(IdField, TotalField)), Shop)
        ),
        Denies(
            "SR-07",
            Update(Registered(OrderValue), OrderValue.WithSchema(Order(IdField, TotalField)), Shop),
            "spec.schema: Invalid value: breaks BACKWARD compatibility, because the new schema cannot read "
                + "existing records: \"Order.total\" is missing from the records and has no default",
            Update(NotYetRegistered(OrderValue), OrderValue.WithSchema(Order(IdField, TotalField)), Shop)
        ),
        Denies(
            "SR-07",
            Update(Registered(OrderValue), OrderValue.WithSchema(Order("""{"name":"id","type":"int"}""")), Shop),
            "spec.schema: Invalid value: breaks BACKWARD compatibility, because the new schema cannot read "
                + "existing records: \"Order.id\" is written as \"string\" but read as \"int\"",
            Update(
                Registered(OrderValue),
                OrderValue.WithSchema(Order(IdField, """{"name":"total","type":"long","default":0}""")),
                Shop
            )
        ),
        Denies(
            "SR-07",
            Update(
                Registered(OrderValue.WithSchema(Order(IdField, TotalField))),
                OrderValue.WithCompatibility(SchemaCompatibility.Forward)
            ),
            "spec.schema: Invalid value: breaks FORWARD compatibility, because the previous schema cannot "
                + "read new records: \"Order.total\" is missing from the records and has no default",
            Update(
                Registered(OrderValue.WithSchema(Order(IdField, TotalField))),
                OrderValue.WithCompatibility(SchemaCompatibility.Backward)
            )
        ),
        Denies(
            "SR-07",
            Update(Registered(OrderValue), OrderValue.With(spec => spec with { Type = SchemaType.Json }), Shop),
            "spec.type: Invalid value: \"JSON\": changing the type from AVRO breaks BACKWARD compatibility",
            Update(
                Registered(OrderValue),
                OrderValue.With(spec => spec with { Type = SchemaType.Json, Compatibility = SchemaCompatibility.None }),
                Shop
            )
        ),
        Denies(
            "SR-08",
            Create(
                OrderValue.WithReference("address-value"),
                OrderValue.Named("address-value").WithReference("city-value"),
                OrderValue.Named("city-value").WithReference("orders-value")
            ),
            "spec.references[0].subject: Invalid value: \"address-value\": "
                + "creates a reference cycle with \"orders-value\"",
            Create(
                OrderValue.WithReference("address-value"),
                OrderValue.Named("address-value").WithReference("city-value"),
                OrderValue.Named("city-value")
            )
        ),
        Warns(
            "SR-08",
            Create(OrderValue.WithReference("address-value", version: 3), Shop),
            "spec.references[0]: Not found: subject \"address-value\" version 3: "
                + "no Schema in the registry has this subject",
            Create(OrderValue.WithReference("address-value", version: 3))
        ),
        Warns(
            "SR-08",
            Create(OrderValue.WithReference("address-value", version: 3), AddressAtVersion(2)),
            "spec.references[0]: Not found: subject \"address-value\" version 3: the latest version is 2",
            Create(OrderValue.WithReference("address-value", version: 1), AddressAtVersion(2))
        ),
        Warns(
            "SR-08",
            Create(OrderValue.WithReference("address-value", version: 3), AddressAtVersion(3)),
            "spec.references[0].version: a new registry would have only version 1 of subject \"address-value\"; "
                + "omit the version to follow Schema address-value",
            Create(OrderValue.WithReference("address-value", version: null), AddressAtVersion(3))
        ),
        Warns(
            "SR-08",
            Create(OrderValue.WithReference("address-value", version: null), Shop),
            "spec.references[0]: Not found: subject \"address-value\": no Schema in the registry has this subject; "
                + "declare one, or set the version",
            Create(OrderValue.WithReference("address-value", version: null), AddressAtVersion(1))
        ),
        Denies(
            "SR-09",
            Create(WithSubjectNaming("orders", SubjectNaming.TopicNameStrategy)),
            "spec.subject: Invalid value: \"orders\": TopicNameStrategy requires the suffix \"-key\" or \"-value\"",
            Create(WithSubjectNaming("orders-key", SubjectNaming.TopicNameStrategy))
        ),
        Denies(
            "SR-09",
            Create(WithSubjectNaming("Order", SubjectNaming.RecordNameStrategy)),
            "spec.subject: Invalid value: \"Order\": RecordNameStrategy requires the record name, "
                + "\"com.example.Order\"",
            Create(WithSubjectNaming("com.example.Order", SubjectNaming.RecordNameStrategy))
        ),
        Denies(
            "SR-09",
            Create(WithSubjectNaming("orders-Order", SubjectNaming.TopicRecordNameStrategy)),
            "spec.subject: Invalid value: \"orders-Order\": TopicRecordNameStrategy requires the suffix "
                + "\"-com.example.Order\"",
            Create(WithSubjectNaming("orders-com.example.Order", SubjectNaming.TopicRecordNameStrategy))
        ),
        Denies(
            "SR-10",
            Create(OrderValue.With(spec => spec with { Mode = SchemaMode.ReadOnly })),
            "spec.mode: Invalid value: \"READONLY\": only READWRITE is supported; remove the field",
            Create(OrderValue.With(spec => spec with { Mode = SchemaMode.ReadWrite }))
        ),
        Denies(
            "SR-10",
            Create(Shop.With(spec => spec with { Mode = SchemaMode.Import })),
            "spec.mode: Invalid value: \"IMPORT\": only READWRITE is supported; remove the field",
            Create(Shop)
        ),
        Denies(
            "SR-103",
            Create(OrderValue.With(spec => spec with { SchemaFile = "order.avsc" })),
            "spec.schemaFile: Forbidden: is resolved only when the Schema is read from Git; "
                + "to apply it with kubectl, put the content in spec.schema",
            Create(OrderValue)
        ),
        Denies(
            "SR-103",
            Create(OrderValue.WithSchema("")),
            "spec.schema: Required value: set spec.schema, or spec.schemaFile in a Git repository",
            Create(OrderValue)
        ),
        Denies(
            "SR-101",
            Update(OrderValue, OrderValue.With(spec => spec with { Subject = "returns-value" })),
            "spec.subject: Forbidden: is immutable; create a new Schema",
            Update(OrderValue, OrderValue.With(spec => spec with { Subject = "orders-value" }))
        ),
        Denies(
            "SR-102",
            Create(OrderValue, SecondSchema),
            "metadata.name: Duplicate value: \"orders-value\": managed by streaming/second",
            Create(
                OrderValue,
                SecondSchema.With(spec => spec with { SchemaRegistryRef = new RegistryRef { Name = "other" } }),
                OrderValue.Named("third")
            )
        ),
        Denies(
            "SR-11",
            Create(
                Shop.With(spec => spec with { Authentication = BasicAuthentication, Expose = LoadBalancerExposure })
            ),
            "spec.authentication: Forbidden: basic authentication on an exposed registry requires TLS; "
                + "set spec.tls or remove spec.expose",
            Create(
                Shop.With(spec =>
                    spec with
                    {
                        Authentication = BasicAuthentication,
                        Expose = LoadBalancerExposure,
                        Tls = Tls,
                    }
                )
            )
        ),
    ];

    private static SchemaRegistry ShopWithCompatibility(SchemaCompatibility level) =>
        Shop.With(spec => spec with { Compatibility = level });

    private static Schema SecondSchema =>
        OrderValue.Named("second").With(spec => spec with { Subject = "orders-value" });

    /// <summary>
    /// Sets a status in which the subject still has the previous version, because the registry has not received this
    /// schema.
    /// </summary>
    private static Schema NotYetRegistered(Schema schema) =>
        schema with
        {
            Status = new SchemaStatus
            {
                Version = 1,
                Conditions =
                [
                    new Condition
                    {
                        Type = "Ready",
                        Status = "False",
                        Reason = "RegistryUnreachable",
                        Message = "no pod of the registry answers",
                    },
                ],
            },
        };

    private static Schema AddressAtVersion(int version) =>
        OrderValue.Named("address-value") with
        {
            Status = new SchemaStatus { Version = version },
        };

    private static Schema Registered(Schema schema) => schema with { Status = new SchemaStatus { Version = 1 } };

    private static Schema WithSubjectNaming(string subject, SubjectNaming naming) =>
        OrderValue.With(spec => spec with { Subject = subject, Naming = naming });
}

import org.springframework.kafka.annotation.KafkaListener;

/** Shows the lenses of a group on three topics. The used scene runs its consumers. */
class NotificationListeners {
    @KafkaListener(topics = "ecommerce.account.event.opened.v1", groupId = "notifications")
    void onAccount(String account) {}

    @KafkaListener(topics = "ecommerce.refund.event.requested.v1", groupId = "notifications")
    void onRefund(String refund) {}

    @KafkaListener(topics = "ecommerce.shipment.event.dispatched.v1", groupId = "notifications")
    void onShipment(String shipment) {}
}
